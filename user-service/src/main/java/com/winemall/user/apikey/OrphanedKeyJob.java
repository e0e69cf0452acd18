package com.winemall.user.apikey;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.domain.SecurityChangePublisher;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Makes the keys of a former administrator expire, because that person may know their secrets. The
/// other administrators have a day to adopt or replace them, so that no POS system stops without a
/// warning. The job compares keys with roles, so it does not matter how or when the role was lost.
@Component
class OrphanedKeyJob implements PollingJob {

    private static final Duration TIME_TO_ADOPT = Duration.ofDays(1);

    private static final String LACKS_ADMINISTRATOR =
            """
            orphaned_at is null and %s
            and not exists (select from user_account where id = creator_id and role = 'ADMIN')
            """
                    .formatted(ApiKeyRepository.IS_VALID);

    private final SecurityChangePublisher securityChanges;
    private final JdbcClient jdbc;
    private final Clock clock;

    OrphanedKeyJob(SecurityChangePublisher securityChanges, JdbcClient jdbc, Clock clock) {
        this.securityChanges = securityChanges;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public String jobName() {
        return "orphaned-api-keys";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return "exists (select from api_key where " + LACKS_ADMINISTRATOR + ")";
    }

    /// A shop has few keys, so one batch takes all of them.
    @Override
    public int handleDue(int max) {
        var now = clock.instant();
        var owners =
                jdbc.sql(
                                """
                                with orphaned as (
                                    update api_key
                                    set orphaned_at = :now, planned_expires_at = expires_at,
                                        expires_at = least(expires_at, :end)
                                    where %s
                                    returning id, name, creator_id,
                                              coalesce(adopted_by, created_by) as owner)
                                select creator_id as id, max(owner) as name,
                                       array_agg(name order by id) as key_names
                                from orphaned
                                group by creator_id
                                """
                                        .formatted(LACKS_ADMINISTRATOR))
                        .param("now", utc(now))
                        // The key's last access token ends with it, and tokens have whole seconds.
                        .param("end", utc(now.plus(TIME_TO_ADOPT).truncatedTo(ChronoUnit.SECONDS)))
                        .query(RecordMapper.of(FormerOwner.class))
                        .list();
        for (var owner : owners) {
            securityChanges.reportOfFormer(
                    SecurityChange.KEYS_ORPHANED, owner.id(), owner.name(), owner.keyNames());
            SecurityLog.about(owner.id()).log("API keys of a former administrator orphaned");
        }
        return owners.size();
    }

    record FormerOwner(CustomerId id, String name, List<String> keyNames) {}
}
