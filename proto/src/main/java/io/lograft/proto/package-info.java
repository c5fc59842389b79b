/** The table of methods that {@code base.Net} can carry, and names that servers and clients share. No logic. */
package io.lograft.proto;
