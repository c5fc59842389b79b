#!/usr/bin/python3
"""Copies a topic exactly once, even if this process or a node is killed.

Each transaction writes records and acknowledges their input. Read the output with read_committed.
"""

import argparse
import queue
import sys
import time

from nodes import Nodes, reason_to_retry

import grpc
from lograft.v1 import error_code_pb2 as errors
from lograft.v1 import messaging_pb2 as api

CREDIT = 100
PATIENCE_S = 60
# Reasons for an abort that a new subscription resolves.
TRANSIENT = (errors.ERROR_CODE_TRANSACTION_ABORTED, errors.ERROR_CODE_UNKNOWN_MEMBER, errors.ERROR_CODE_NOT_ASSIGNED)


def fail_over(nodes, deadline, reason):
    if time.monotonic() > deadline:
        sys.exit(f"copy_once.py: giving up at {nodes.address}: {reason}")
    print(f"{nodes.address}: {reason}; going to the next node", file=sys.stderr)
    time.sleep(0.1)
    nodes.next()


def call(nodes, method, request):
    """Repeats the same request, on any node, until the response has the producer for the next transaction."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        try:
            return getattr(nodes.messaging, method)(request, timeout=12)
        except grpc.RpcError as failed:
            fail_over(nodes, deadline, reason_to_retry(failed))


def transaction(given, producer, batch):
    output = [
        api.PublishRecord(
            key=record.key if record.HasField("key") else None,
            value=record.value if record.HasField("value") else None,
            headers=record.headers,
        )
        for record in batch.records
    ]
    last = api.Acknowledgement(partition=batch.partition, offset=batch.records[-1].offset)
    consumed = api.ConsumedRecords(group=given.group, member_id=batch.member_id, topic=batch.topic, records=[last])
    return api.PublishTransactionRequest(
        producer=producer,
        publish=[api.TopicRecords(topic=given.to, records=output)],
        acknowledge=[consumed],
        timeout_ms=10_000,
    )


def copy(given):
    # Separate channels, so that retrying a transaction elsewhere does not end the subscription.
    reader, writer = Nodes(given.nodes.split(",")), Nodes(given.nodes.split(","))
    opening = api.OpenTransactionalProducerRequest(transactional_id=given.transactional_id, topics=[given.to])
    producer = call(writer, "OpenTransactionalProducer", opening).producer
    start = api.SubscribeStart(
        topic=given.topic,
        group=api.SubscribeGroup(name=given.group, transactional=True),
        start=api.Position(earliest=True),
        credit=api.SubscribeCredit(records=CREDIT),
    )
    deadline = None
    while True:
        requests = queue.SimpleQueue()
        requests.put(api.SubscribeRequest(start=start))
        reason = "the stream ended"
        try:
            for response in reader.messaging.Subscribe(iter(requests.get, None)):
                deadline = None
                if response.HasField("started") and not response.started.read_committed:
                    sys.exit(f"copy_once.py: {reader.address} does not support read_committed; upgrade it")
                if not response.HasField("records"):
                    continue
                request = transaction(given, producer, response.records)
                outcome = call(writer, "PublishTransaction", request)
                producer = outcome.producer
                if outcome.HasField("error"):
                    reason = outcome.error.message
                    if outcome.error.code not in TRANSIENT:
                        sys.exit(f"copy_once.py: aborted: {reason}")
                    break  # Aborted. A new subscription starts at the committed offsets.
                count = len(response.records.records)
                done = api.SubscribeAcknowledge(records=request.acknowledge[0].records)
                requests.put(api.SubscribeRequest(acknowledge=done))
                requests.put(api.SubscribeRequest(credit=api.SubscribeCredit(records=count)))
                print(f"committed {count}", flush=True)
        except grpc.RpcError as failed:
            reason = failed.details()
        finally:
            requests.put(None)
        deadline = deadline or time.monotonic() + PATIENCE_S
        fail_over(reader, deadline, reason)


def main():
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("--nodes", default="127.0.0.1:9092,127.0.0.1:9102,127.0.0.1:9112")
    options.add_argument("--topic", required=True, help="the input topic")
    options.add_argument("--to", required=True, help="the output topic")
    options.add_argument("--group", required=True)
    options.add_argument("--transactional-id", required=True, help="one per process, the same after a restart")
    copy(options.parse_args())


if __name__ == "__main__":
    main()
