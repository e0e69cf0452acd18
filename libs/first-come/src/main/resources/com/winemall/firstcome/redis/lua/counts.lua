-- Returns the current second and the counters of the last seconds.
return { second, redis.call('HGETALL', SECONDS) }
