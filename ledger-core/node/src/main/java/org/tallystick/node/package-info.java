/** The local settings of a node, for the program {@code tallystick} and the Spring Boot starter. */
package org.tallystick.node;
