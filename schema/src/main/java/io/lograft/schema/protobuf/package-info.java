/** Protobuf schemas and records. */
@NullMarked
package io.lograft.schema.protobuf;

import org.jspecify.annotations.NullMarked;
