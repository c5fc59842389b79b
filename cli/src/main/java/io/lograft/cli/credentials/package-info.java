/** Writes certificates and client properties files. Uses no other package of the command line. */
@NullMarked
package io.lograft.cli.credentials;

import org.jspecify.annotations.NullMarked;
