package main

import (
	"context"
	"time"

	"github.com/IBM/sarama"
)

type ibm struct{ producer sarama.AsyncProducer }

// By default sarama gives up long before a new leader is elected.
func saramaConfig() *sarama.Config {
	config := sarama.NewConfig()
	config.Metadata.Retry.Max = 20
	config.Producer.Retry.Max, config.Producer.Retry.Backoff = 200, 250*time.Millisecond
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	return config
}

func fromSarama(m *sarama.ConsumerMessage) record {
	found := record{key: m.Key, value: m.Value}
	for _, h := range m.Headers {
		found.headers = append(found.headers, header{string(h.Key), h.Value})
	}
	return found
}

func (s *ibm) connect(allAcks, transactional bool) {
	config := saramaConfig()
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Compression = sarama.CompressionGZIP
	if allAcks {
		config.Producer.RequiredAcks, config.Producer.Idempotent = sarama.WaitForAll, true
		config.Net.MaxOpenRequests = 1
	}
	if transactional {
		config.Producer.Transaction.ID = topic
	}
	s.producer = must(sarama.NewAsyncProducer(servers, config))
	go func() {
		for {
			select {
			case m := <-s.producer.Successes():
				m.Metadata.(func(int64, error))(m.Offset, nil)
			case failure := <-s.producer.Errors():
				failure.Msg.Metadata.(func(int64, error))(-1, failure.Err)
			}
		}
	}()
}

func (s *ibm) send(r record, partition int32, done func(int64, error)) {
	m := &sarama.ProducerMessage{Topic: topic, Partition: partition, Metadata: done}
	m.Key, m.Value = sarama.ByteEncoder(r.key), sarama.ByteEncoder(r.value)
	for _, h := range r.headers {
		m.Headers = append(m.Headers, sarama.RecordHeader{Key: []byte(h.Key), Value: h.Value})
	}
	s.producer.Input() <- m
}

func (s *ibm) begin() { check(s.producer.BeginTxn()) }

func (s *ibm) end(commit bool, offset int64) {
	if offset > 0 {
		check(s.producer.AddMessageToTxn(&sarama.ConsumerMessage{Topic: topic, Offset: offset - 1}, topic, nil))
	}
	if commit {
		check(s.producer.CommitTxn())
	} else {
		check(s.producer.AbortTxn())
	}
}

func (*ibm) read(each func(int64, record) bool) {
	config := saramaConfig()
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	consumer := must(sarama.NewConsumer(servers, config))
	for m := range must(consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)).Messages() {
		if !each(m.Offset, fromSarama(m)) {
			return
		}
	}
}

type handler func(record)

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (each handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for m := range claim.Messages() {
		each(fromSarama(m))
		session.MarkMessage(m, "")
	}
	return nil
}

func (*ibm) member(ctx context.Context, cooperative bool, each func(record)) {
	config := saramaConfig()
	config.Consumer.Group.Heartbeat.Interval = time.Second
	config.Consumer.Offsets.AutoCommit.Interval = 500 * time.Millisecond
	if cooperative {
		config.Consumer.Group.Rebalance.GroupStrategies = []sarama.BalanceStrategy{sarama.NewBalanceStrategyCooperativeSticky()}
	}
	group := must(sarama.NewConsumerGroup(servers, topic, config))
	defer group.Close()
	for ctx.Err() == nil {
		if err := group.Consume(ctx, []string{topic}, handler(each)); err != nil {
			report(err)
			time.Sleep(250 * time.Millisecond)
		}
	}
}
