/** Detection and repair of store corruption, and backups. */
package org.tallystick.internal.node.repair;
