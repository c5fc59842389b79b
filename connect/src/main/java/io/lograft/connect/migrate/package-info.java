/** Migrates a Kafka cluster with MirrorMaker 2. It never writes to the source. */
@NullMarked
package io.lograft.connect.migrate;

import org.jspecify.annotations.NullMarked;
