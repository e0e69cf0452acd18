package com.winemall.starter.timer;

import java.util.List;

/// A bean whose tables keep their rows only for a time. [Housekeeping] removes the old ones.
public interface KeepsRows {

    List<OldRows> oldRows();
}
