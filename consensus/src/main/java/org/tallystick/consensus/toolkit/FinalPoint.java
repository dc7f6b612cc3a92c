package org.tallystick.consensus.toolkit;

import org.tallystick.spi.consensus.ViewId;

/**
 * The view and height up to which consensus is over. Statements up to it are obsolete.
 *
 * @param view the final block's view; the last possible view of its height if views restart at each height
 * @param height the final block's height, which matters if one view has many blocks
 */
record FinalPoint(ViewId view, long height) {

    static final FinalPoint GENESIS = new FinalPoint(ViewId.of(0), 0);

    /** Returns the point at which the block of a statement is final. */
    static FinalPoint of(VoteStatement block) {
        ViewId view = block.view();
        return view.height() == 0
                ? new FinalPoint(view, block.height())
                : new FinalPoint(new ViewId(view.height(), Long.MAX_VALUE), Long.MAX_VALUE);
    }

    boolean covers(VoteStatement statement) {
        return covers(statement.view(), statement.height());
    }

    boolean covers(ViewId otherView, long otherHeight) {
        return view.isAfter(otherView) || (view.equals(otherView) && otherHeight <= height);
    }
}
