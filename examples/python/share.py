#!/usr/bin/python3
"""Shares a topic with all processes that name the same group: each record goes to one of them.

Acknowledge a record when its work is done. What was not acknowledged when a process or a node dies goes to another
process, so nothing is missed, and the last records may be there twice.
"""

import argparse
import queue
import sys
import time

from nodes import Nodes

import grpc
from lograft.v1.messaging_pb2 import (
    Acknowledgement,
    Position,
    SubscribeAcknowledge,
    SubscribeCredit,
    SubscribeGroup,
    SubscribeRequest,
    SubscribeStart,
)

CREDIT = 100


def share(nodes, topic, group, patience_s):
    """Yields (partition, record) for ever. When the next one is asked for, the one before is done."""
    deadline = time.monotonic() + patience_s
    while True:
        requests = queue.SimpleQueue()
        start = SubscribeStart(
            topic=topic,
            group=SubscribeGroup(name=group, client_id="share.py"),
            start=Position(earliest=True),
            credit=SubscribeCredit(records=CREDIT),
        )
        requests.put(SubscribeRequest(start=start))
        try:
            for response in nodes.messaging.Subscribe(iter(requests.get, None)):
                deadline = time.monotonic() + patience_s
                if response.HasField("gone"):
                    gone = response.gone
                    print(f"partition {gone.partition}: {gone.count} records were deleted unread", file=sys.stderr)
                # Partitions come and go; whoever only works on records need not look.
                got = response.records
                for record in got.records:
                    yield got.partition, record
                    done = Acknowledgement(partition=got.partition, offset=record.offset)
                    requests.put(SubscribeRequest(acknowledge=SubscribeAcknowledge(records=[done])))
                    requests.put(SubscribeRequest(credit=SubscribeCredit(records=1)))
        except grpc.RpcError as failed:
            if time.monotonic() > deadline:
                sys.exit(f"share.py: giving up at {nodes.address}: {failed.code().name}: {failed.details()}")
            print(f"{nodes.address}: {failed.details()}; going to the next node", file=sys.stderr)
            time.sleep(0.1)
            nodes.next()
        finally:
            requests.put(None)


def main():
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("--nodes", default="127.0.0.1:9092,127.0.0.1:9102,127.0.0.1:9112")
    options.add_argument("--topic", required=True)
    options.add_argument("--group", required=True)
    options.add_argument("--patience-s", type=float, default=60, help="how long to look for a node that answers")
    given = options.parse_args()

    for partition, record in share(Nodes(given.nodes.split(",")), given.topic, given.group, given.patience_s):
        print(f"{partition} {record.offset} {record.value.decode(errors='replace')}", flush=True)


if __name__ == "__main__":
    main()
