package com.winemall.planted.problems;

import com.winemall.starter.web.Paging;
import java.util.Optional;

/// Refers to a factory method.
class RackRepository {
    int position(Optional<Integer> found) {
        return found.orElseThrow(Paging::unknownAfter);
    }
}
