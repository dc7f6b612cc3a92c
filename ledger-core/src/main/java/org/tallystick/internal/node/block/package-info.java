/** Building, checking, importing and committing blocks. */
package org.tallystick.internal.node.block;
