// The tasks of ../README.md. The first argument is the client: franz-go or sarama.
package main

import (
	"context"
	"encoding/json"
	"log"
	"maps"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

var (
	servers = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	topic   = os.Args[2]
)

type object = map[string]any

type header struct {
	Key   string
	Value []byte
}

type record struct {
	key, value []byte
	headers    []header
}

type ack struct {
	number    int
	partition int32
	offset    int64
}

type client interface {
	connect(allAcks, transactional bool)
	// send calls done once, with the record's offset or an error.
	send(r record, partition int32, done func(int64, error))
	begin()
	// end adds the group's offset in partition 0 to the transaction, unless it is 0.
	end(commit bool, offset int64)
	// read passes on the committed records of partition 0 until each returns false.
	read(each func(int64, record) bool)
	member(ctx context.Context, cooperative bool, each func(record))
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func say(what object) { check(json.NewEncoder(os.Stdout).Encode(what)) }

func numbered(n int) record {
	value := make([]byte, 512)
	for i := range value {
		value[i] = byte(n + i)
	}
	headers := []header{{"trace", []byte{byte(n), 0, 255}}, {"trace", []byte{254}}}
	return record{[]byte(strconv.Itoa(n)), value, headers}
}

func (r record) number() int { return must(strconv.Atoi(string(r.key))) }

func write(c client, first, count, partitions int) (acks []ack) {
	var lock sync.Mutex
	var pending sync.WaitGroup
	pending.Add(count)
	start := time.Now()
	for i := range count {
		time.Sleep(time.Until(start.Add(time.Duration(i) * time.Second / 50)))
		n, partition := first+i, int32(i%partitions)
		c.send(numbered(n), partition, func(offset int64, err error) {
			defer pending.Done()
			lock.Lock()
			defer lock.Unlock()
			if err != nil {
				log.Print(n, " ", err)
			} else {
				acks = append(acks, ack{n, partition, offset})
			}
		})
	}
	pending.Wait()
	return acks
}

func read(c client, acks []ack) map[int64]record {
	last := slices.MaxFunc(acks, func(a, b ack) int { return int(a.offset - b.offset) }).offset
	found := map[int64]record{}
	c.read(func(offset int64, r record) bool {
		found[offset] = r
		return offset < last
	})
	return found
}

func lose(c client, allAcks bool) object {
	c.connect(allAcks, false)
	acks := write(c, 0, 1250, 1)
	found, missing, altered := read(c, acks), [][]int64{}, 0
	for _, a := range acks {
		if r, ok := found[a.offset]; !ok || r.number() != a.number {
			missing = append(missing, []int64{int64(a.partition), a.offset})
		}
	}
	for _, r := range found {
		if !reflect.DeepEqual(r, numbered(r.number())) {
			altered++
		}
	}
	return object{"acknowledged": len(acks), "missing": missing, "altered": altered}
}

func group(c client, cooperative bool) object {
	ctx, stop := context.WithCancel(context.Background())
	var lock sync.Mutex
	var members sync.WaitGroup
	seen := []map[int]bool{{}, {}}
	for i, own := range seen {
		members.Go(func() {
			time.Sleep(time.Duration(i) * 4 * time.Second)
			c.member(ctx, cooperative, func(r record) {
				lock.Lock()
				defer lock.Unlock()
				own[r.number()] = true
			})
		})
	}
	c.connect(true, false)
	unread := write(c, 0, 1500, 4)
	written := len(unread)
	for i := 0; i < 600 && len(unread) > 0; i++ {
		time.Sleep(100 * time.Millisecond)
		lock.Lock()
		unread = slices.DeleteFunc(unread, func(a ack) bool { return seen[0][a.number] || seen[1][a.number] })
		lock.Unlock()
	}
	time.Sleep(2 * time.Second)
	stop()
	members.Wait()
	return object{"acknowledged": written, "unread": len(unread), "members": []int{len(seen[0]), len(seen[1])}}
}

func transactions(c client) object {
	c.connect(true, true)
	transact := func(first int, commit bool, offset int64) []ack {
		c.begin()
		defer c.end(commit, offset)
		return write(c, first, 5, 1)
	}
	transact(0, true, 0)
	transact(5, false, 0)
	found, numbers := read(c, transact(10, true, 5)), []int{}
	for _, offset := range slices.Sorted(maps.Keys(found)) {
		numbers = append(numbers, found[offset].number())
	}
	return object{"read": numbers}
}

func main() {
	c := map[string]client{"franz-go": &franz{}, "sarama": &ibm{}}[os.Args[1]]
	switch os.Args[3] {
	case "lose":
		say(lose(c, os.Args[4] == "all"))
	case "group":
		say(group(c, os.Args[4] == "cooperative"))
	case "transactions":
		say(transactions(c))
	case "follow":
		report = func(err error) { say(object{"error": err.Error()}) }
		c.read(func(_ int64, r record) bool {
			say(object{"record": r.number()})
			return true
		})
	}
}

// report is given the errors that a reader gets instead of records.
var report = func(err error) { log.Print(err) }
