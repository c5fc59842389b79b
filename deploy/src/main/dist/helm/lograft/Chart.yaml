apiVersion: v2
name: lograft
description: A streaming broker for Kafka and gRPC clients
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.28.0-0"
annotations:
  licenses: Apache-2.0
