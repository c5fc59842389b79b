/** {@code lograft schema ...}, and the options with which other commands use a registry. */
@NullMarked
package io.lograft.cli.schema;

import org.jspecify.annotations.NullMarked;
