/** ksqlDB's HTTP API, for its clients. Statements run through the same executor as those of {@code /v1/statements}. */
@NullMarked
package io.lograft.sql.http.ksqldb;

import org.jspecify.annotations.NullMarked;
