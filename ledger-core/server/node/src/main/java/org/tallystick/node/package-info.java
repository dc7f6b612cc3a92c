/** Local node settings for the {@code tallystick} CLI and the Spring Boot starter. */
@NullMarked
package org.tallystick.node;

import org.jspecify.annotations.NullMarked;
