/** Lists as offices export them: CSV and xlsx, their columns and their values. All types are immutable. */
package org.tallystick.application.lists;
