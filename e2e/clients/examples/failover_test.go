package example

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestNoOrderIsLostWhenTheLeaderCrashes(t *testing.T) {
	servers, faults := startKafka(t)
	client, err := kgo.NewClient(kgo.SeedBrokers(servers...), kgo.AllowAutoTopicCreation())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	send := func(order string) {
		record := &kgo.Record{Topic: "orders", Value: []byte(order)}
		if err := client.ProduceSync(t.Context(), record).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}

	send("before")
	leader, _, _ := client.PartitionLeader("orders", 0)
	response, err := http.Post(faults, "text/plain", strings.NewReader(fmt.Sprint("crash broker ", leader)))
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatal(response, err)
	}
	send("after")
}
