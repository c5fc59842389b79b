/** Protocol-neutral request handling. Front ends authenticate, translate, and call {@link io.lograft.broker.BrokerApi}. */
@NullMarked
package io.lograft.broker;

import org.jspecify.annotations.NullMarked;
