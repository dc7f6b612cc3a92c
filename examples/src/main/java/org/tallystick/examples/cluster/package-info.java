/** Example network of four organisations; the main class is {@link org.tallystick.examples.cluster.FourNodes}. */
package org.tallystick.examples.cluster;
