/** The HTTP API and the metrics. */
@NullMarked
package io.lograft.sql.http;

import org.jspecify.annotations.NullMarked;
