"""Publishes a record with a generated stub and standard gRPC credentials, for LoginsIT.

Arguments: stub directory, server, CA file, topic and mechanism. The secret is on standard input.
"""

import base64
import importlib
import sys
from pathlib import Path

import grpc

stubs, server, ca_file, topic, mechanism = sys.argv[1:]
sys.path.insert(0, stubs)
messages = importlib.import_module("lograft.v1.messaging_pb2")
services = importlib.import_module("lograft.v1.messaging_pb2_grpc")

secret = sys.stdin.read()
ca = Path(ca_file).read_bytes()
if mechanism == "certificate":
    credentials = grpc.ssl_channel_credentials(ca, secret.encode(), secret.encode())
else:
    header = ("authorization", "Basic " + base64.b64encode(secret.encode()).decode())
    basic = grpc.metadata_call_credentials(lambda _, done: done([header], None))
    login = grpc.access_token_call_credentials(secret) if mechanism == "token" else basic
    credentials = grpc.composite_channel_credentials(grpc.ssl_channel_credentials(ca), login)

with grpc.secure_channel(server, credentials, options=[("grpc.enable_http_proxy", 0)]) as channel:
    request = messages.PublishRequest(topic=topic, records=[messages.PublishRecord(value=mechanism.encode())])
    response = services.MessagingServiceStub(channel).Publish(request, timeout=60)
    if not response.statuses or response.statuses[0].HasField("error"):
        sys.exit(f"not published: {response}")
