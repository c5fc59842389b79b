#!/usr/bin/python3
"""Works in a queue: prints each record and accepts it, or rejects it if it is not UTF-8.

Any number of processes can name the same queue. The records that one holds when it dies go to the others.
"""

import argparse
import queue
import sys
import time

from nodes import Nodes

import grpc
from lograft.v1.queue_pb2 import (
    QUEUE_OUTCOME_ACCEPT,
    QUEUE_OUTCOME_REJECT,
    QueueAcknowledgement,
    QueueRecord,
    QueueStart,
    ReceiveRequest,
)

# Locks run from delivery, so take only as many records as can be handled within the lock's duration.
CREDIT = 10


def handle(record: QueueRecord) -> QueueAcknowledgement:
    outcome = QUEUE_OUTCOME_ACCEPT
    try:
        print(f"{record.partition} {record.offset} {record.value.decode()}", flush=True)
    except UnicodeDecodeError:
        outcome = QUEUE_OUTCOME_REJECT
    return QueueAcknowledgement(
        partition=record.partition, offset=record.offset, delivery_count=record.delivery_count, outcome=outcome
    )


def work(nodes: Nodes, start: QueueStart) -> None:
    """Returns when the node has gone."""
    requests: queue.SimpleQueue[ReceiveRequest | None] = queue.SimpleQueue()
    requests.put(ReceiveRequest(start=start, credit=CREDIT))
    try:
        for response in nodes.queues.Receive(iter(requests.get, None)):
            for result in response.results:
                if result.HasField("error"):
                    offset = result.acknowledgement.offset
                    print(f"offset {offset} may be delivered again: {result.error.message}", file=sys.stderr)
            for record in response.records:
                requests.put(ReceiveRequest(acknowledgements=[handle(record)], credit=1))
    except grpc.RpcError as failed:
        if failed.code() != grpc.StatusCode.UNAVAILABLE:
            sys.exit(f"work.py: {failed.code().name}: {failed.details()}")
        print(f"{nodes.address}: {failed.details()}; going to the next node", file=sys.stderr)
    finally:
        requests.put(None)


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("--nodes", default="127.0.0.1:9092,127.0.0.1:9102,127.0.0.1:9112")
    options.add_argument("--topic", required=True)
    options.add_argument("--queue", required=True)
    given = options.parse_args()

    nodes = Nodes(given.nodes.split(","))
    while True:
        work(nodes, QueueStart(queue=given.queue, topic=given.topic, client_id="work.py"))
        time.sleep(0.2)
        nodes.next()


if __name__ == "__main__":
    main()
