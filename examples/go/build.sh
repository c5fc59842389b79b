#!/usr/bin/env bash
# Generates the stubs into gen/, and builds the program `orders`. It needs Go and protoc.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
protos=../../proto/src/main/protobuf
files=(lograft/v1/{messaging,queue,types,error_code}.proto)
mkdir -p gen
cp "$protos/lograft/v1/service_config.json" gen
protoc -I "$protos" \
  --plugin="protoc-gen-go=$(go tool -n protoc-gen-go)" --go_out=gen --go_opt=paths=source_relative \
  --plugin="protoc-gen-go-grpc=$(go tool -n protoc-gen-go-grpc)" --go-grpc_out=gen --go-grpc_opt=paths=source_relative \
  "${files[@]}"
go build -buildvcs=false -o orders .
