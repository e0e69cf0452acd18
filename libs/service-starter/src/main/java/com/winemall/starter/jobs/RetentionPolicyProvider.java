package com.winemall.starter.jobs;

import java.util.List;

/// A bean that declares retention policies for its tables. [HousekeepingJob] enforces them.
public interface RetentionPolicyProvider {

    List<RetentionPolicy> retentionPolicies();
}
