package com.winemall.starter.jobs;

import java.util.List;

/// A bean whose tables keep their rows only for a time. [Housekeeping] removes the old ones.
public interface RetentionPolicyProvider {

    List<RetentionPolicy> retentionPolicies();
}
