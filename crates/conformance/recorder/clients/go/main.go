// Driver runs sarama, kafka-go or franz-go for the recorder. ../README.md has the commands and reports.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// settings have Java's names. Each client turns them into its own.
type settings map[string]string

// sender hands records to a producer, and returns without waiting for the result.
type sender func(topic string, partition int32, values []string)

type client struct {
	produce func(settings) sender
	// consume is one member's life: it leaves the group and returns when the context ends.
	consume func(context.Context, settings)
}

var clients = map[string]client{
	"sarama":   {saramaProduce, saramaConsume},
	"kafka-go": {kafkaGoProduce, kafkaGoConsume},
	"franz-go": {franzProduce, franzConsume},
}

func main() {
	given := settings{}
	for _, pair := range os.Args[3:] {
		key, value, _ := strings.Cut(pair, "=")
		given[key] = value
	}
	chosen, commands := clients[os.Args[1]], bufio.NewScanner(os.Stdin)
	if os.Args[2] == "producer" {
		produce(chosen.produce(given), commands)
		return
	}
	say("ready")
	for commands.Scan() {
		live(chosen, given, commands)
	}
}

func produce(send sender, commands *bufio.Scanner) {
	say("ready")
	for commands.Scan() {
		words := strings.Fields(commands.Text())
		send(words[1], int32(must(strconv.Atoi(words[2]))), words[3:])
	}
}

// live runs a member from its start to the next command, which is to stop.
func live(chosen client, given settings, commands *bufio.Scanner) {
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		if !commands.Scan() {
			os.Exit(0)
		}
		stop()
	}()
	chosen.consume(ctx, given)
	say("stopped")
	<-ctx.Done()
}

func (s settings) brokers() []string { return strings.Split(s["bootstrap.servers"], ",") }

// duration is a setting in milliseconds, or otherwise if it isn't given.
func (s settings) duration(key string, otherwise time.Duration) time.Duration {
	if value, ok := s[key]; ok {
		return time.Duration(must(strconv.Atoi(value))) * time.Millisecond
	}
	return otherwise
}

// acks is the setting as a number, and whether it is given.
func (s settings) acks() (int, bool) {
	value, ok := s["acks"]
	if !ok {
		return 0, false
	}
	return must(strconv.Atoi(strings.Replace(value, "all", "-1", 1))), true
}

func (s settings) readsCommitted() bool { return s["isolation.level"] == "read_committed" }

func (s settings) process(partition int32, offset int64, value []byte) {
	text := strings.TrimSpace(string(value))
	// kafka-go hands a transaction's marker to the application.
	if text == "" || strings.ContainsFunc(text, unicode.IsControl) {
		text = "<binary>"
	}
	say("began", partition, offset, text)
	time.Sleep(s.duration("process.time", 0))
	say("processed", partition, offset, text)
}

func say(words ...any) {
	line := strings.TrimSpace(fmt.Sprintln(words...))
	fmt.Println(strings.ReplaceAll(line, "\n", " "))
}

func sayPartitions(what string, partitions []int32) {
	say(what, strings.Trim(fmt.Sprint(partitions), "[]"))
}

// describe gives an error's type, as one word, and its text.
func describe(err error) string {
	return strings.TrimPrefix(fmt.Sprintf("%T %v", err, err), "*")
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
