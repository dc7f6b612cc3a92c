/** Local node settings for the {@code tallystick} CLI and the Spring Boot starter. */
package org.tallystick.node;
