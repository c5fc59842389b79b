/** Authenticates callers, for every protocol. Front ends only carry the messages. */
@NullMarked
package io.lograft.broker.login;

import org.jspecify.annotations.NullMarked;
