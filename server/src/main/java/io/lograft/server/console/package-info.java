/** Serves the web console on the HTTP port: connections, logins, request checks, and each user's way into the cluster. Everything but
 * the socket work runs on the console's own loop. */
@NullMarked
package io.lograft.server.console;

import org.jspecify.annotations.NullMarked;
