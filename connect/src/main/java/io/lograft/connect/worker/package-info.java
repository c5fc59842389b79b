/** Starts Kafka's distributed worker, and adds metrics and sink lag to its REST API. */
@NullMarked
package io.lograft.connect.worker;

import org.jspecify.annotations.NullMarked;
