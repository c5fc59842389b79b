/** What the HTTP APIs share: reading a request, writing its response, and failures. */
@NullMarked
package io.lograft.sql.http.exchange;

import org.jspecify.annotations.NullMarked;
