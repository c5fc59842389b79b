// Orders is an order service. To place orders, give one ID on each line of the input.
package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	pb "orders/gen/lograft/v1"
)

var errUsage = errors.New("usage: orders ADDRESS TOPIC place|bill|ship")

func place(ctx context.Context, conn *grpc.ClientConn, topic string) error {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		if order := lines.Text(); order != "" {
			if _, err := publish(ctx, conn, topic, &pb.PublishRecord{MessageId: order, Value: []byte(order)}); err != nil {
				return err
			}
			fmt.Println("placed", order)
		}
	}
	return lines.Err()
}

func bill(record *pb.ReceivedRecord) {
	fmt.Printf("billed %s\n", record.Value)
}

func ship(record *pb.QueueRecord) *pb.QueueAcknowledgement {
	if bytes.HasSuffix(record.Value, []byte("99")) && record.DeliveryCount == 1 {
		return &pb.QueueAcknowledgement{Outcome: pb.QueueOutcome_QUEUE_OUTCOME_RELEASE, DelayMs: proto.Uint64(1000), Reason: "out of stock"}
	}
	fmt.Printf("shipped %s\n", record.Value)
	return &pb.QueueAcknowledgement{Outcome: pb.QueueOutcome_QUEUE_OUTCOME_ACCEPT}
}

func run(ctx context.Context, address, topic, role string) error {
	conn, err := connect(address)
	if err != nil {
		return err
	}
	switch role {
	case "place":
		return place(ctx, conn, topic)
	case "bill":
		return subscribe(ctx, conn, &pb.SubscribeStart{
			Topic:  topic,
			Group:  &pb.SubscribeGroup{Name: topic + "-billing"},
			Start:  &pb.Position{Position: &pb.Position_Earliest{Earliest: true}},
			Credit: &pb.SubscribeCredit{Records: proto.Uint32(100)},
		}, bill)
	case "ship":
		return work(ctx, conn, &pb.PullRequest{Topic: topic, Queue: topic + "-shipping", MaxRecords: 10}, ship)
	default:
		return errUsage
	}
}

func main() {
	if len(os.Args) != 4 {
		log.Fatal(errUsage)
	}
	if err := run(context.Background(), os.Args[1], os.Args[2], os.Args[3]); err != nil {
		log.Fatal(err)
	}
}
