/** What the handlers of all APIs share. */
@NullMarked
package io.lograft.kafka.request;

import org.jspecify.annotations.NullMarked;
