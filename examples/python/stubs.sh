#!/usr/bin/env bash
# Generates the Python stubs into stubs/ with the compiler and plugin of the Debian packages protobuf-compiler and
# protobuf-compiler-grpc, or else with the grpcio-tools of the python3 on the PATH.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
if plugin=$(command -v grpc_python_plugin); then
  compiler=(protoc --plugin="protoc-gen-grpc_python=$plugin")
elif python3 -c 'import grpc_tools' 2>/dev/null; then
  compiler=(python3 -m grpc_tools.protoc)
else
  echo "stubs.sh: no gRPC compiler for Python; run: apt install protobuf-compiler protobuf-compiler-grpc, or: pip install grpcio-tools" >&2
  exit 1
fi
protos=../../proto/src/main/protobuf
mkdir -p stubs
cp "$protos/lograft/v1/service_config.json" stubs
"${compiler[@]}" -I "$protos" --python_out=stubs --pyi_out=stubs --grpc_python_out=stubs \
  "$protos"/lograft/v1/{messaging,queue,types,error_code}.proto
echo "stubs are in $PWD/stubs"
