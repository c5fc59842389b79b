/** Converters for Avro, Protobuf and JSON Schema, in Confluent's wire format. */
@NullMarked
package io.lograft.connect.converter;

import org.jspecify.annotations.NullMarked;
