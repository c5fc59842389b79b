/** Copies the schemas of a link's source, on threads that may block. */
@NullMarked
package io.lograft.features.links.schemas;

import org.jspecify.annotations.NullMarked;
