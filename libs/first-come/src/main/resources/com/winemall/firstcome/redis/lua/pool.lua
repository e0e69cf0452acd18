-- Shared functions. This file precedes each of the other scripts.
--
-- All keys of a pool have its id as their hash tag. Every script gets them in this order:
local POOL, PEOPLE, WAITLIST, ENTRIES, ENDED, RESULTS, ENTRY_QUEUE, SECONDS, LOTS, LOT_ARRIVALS, UNREPORTED = unpack(KEYS)
-- POOL     hash: state, epoch, run, items, …, and for each item quantity, free, held, sold, withdrawn, …
-- PEOPLE   hash: person → last admission to an item, as `pack` writes it
-- WAITLIST sorted set: waiting people by item and ticket
-- ENTRIES  stream: decisions that PostgreSQL has not stored yet
-- ENDED    hash: ticket → SOLD or RELEASED, so that each is applied once; 'ticket|released' → the units released
-- RESULTS  hash: 'person|request' → the admission that a retried request returns
-- ENTRY_QUEUE     hash: person → slot in the entry queue, 'time|ticket'
-- SECONDS  hash: 'second:code' → counter
-- LOTS     sorted set: the lots that have yet to be drawn, by their opening
-- LOT_ARRIVALS  hash: lot → the arrival that its draw will decide, as JSON
-- UNREPORTED  set: the people who were admitted in a draw, and have not fetched the result yet
--
-- An item is its position, from 0. Its counters in POOL, and its people in PEOPLE, WAITLIST and RESULTS, have the
-- names that `of` makes.

local GROUP = 'writers'

local time = redis.call('TIME')
local second, now = time[1], time[1] * 1000000 + time[2]

-- Names the server and its time as a primary. The replication id changes with each promotion, also if the same
-- process was a primary before.
local function current_run()
  local replication = redis.call('INFO', 'replication')
  return string.match(redis.call('INFO', 'server'), 'run_id:(%w+)')
      .. (string.match(replication, 'role:master.*master_replid:(%w+)') or '')
end

-- Whether there was a restart or a failover since the pool was built. Redis may have lost its last changes, so
-- it decides nothing until the pool is rebuilt.
local function is_outdated(run)
  return current_run() ~= run
end

-- Each field of POOL is read once in a script, so all changes go through `set` and `add`.
local fields = {}

local function field(name)
  if fields[name] == nil then
    fields[name] = redis.call('HGET', POOL, name)
  end
  return fields[name]
end

local function number(name)
  return tonumber(field(name) or 0)
end

local function digits(value)
  return string.format('%.0f', value)
end

-- `false` deletes the field.
local function set(name, value)
  fields[name] = value
  if value then
    redis.call('HSET', POOL, name, value)
  else
    redis.call('HDEL', POOL, name)
  end
end

-- Lua negates 0 to -0, which is no integer for Redis.
local function add(name, amount)
  fields[name] = redis.call('HINCRBY', POOL, name, amount == 0 and 0 or amount)
  return fields[name]
end

-- Formatting a number is slow in Lua, so it is done once for each item.
local suffixes = setmetatable({ [0] = '' }, { __index = function(known, item)
  known[item] = ':' .. item
  return known[item]
end })

local function of(item, name)
  return name .. suffixes[item]
end

local known_items

local function items()
  known_items = known_items or cjson.decode(field('items') or '[]')
  return known_items
end

-- An item is not open before it has joined the pool, nor after it or the pool has closed.
local function is_open(item)
  return field(of(item, 'open')) == '1'
end

-- The waitlists share one sorted set, in which each item has a range of scores.
local TICKETS_MAX = 1e12

local function score(item, ticket)
  return digits(item * TICKETS_MAX + ticket)
end

local waitlist_lengths = {}

local function waitlist_length(item)
  waitlist_lengths[item] = waitlist_lengths[item] or redis.call('ZCOUNT', WAITLIST, score(item, 1), score(item, TICKETS_MAX))
  return waitlist_lengths[item]
end

local function waitlist_head(item, limit)
  local people = redis.call('ZRANGEBYSCORE', WAITLIST, score(item, 1), score(item, TICKETS_MAX), 'LIMIT', 0, limit)
  for i, member in ipairs(people) do
    people[i] = string.match(member, '^[^:]*')
  end
  return people
end

local function add_to_waitlist(person, admission)
  local item = admission.item
  waitlist_lengths[item] = waitlist_length(item) + redis.call('ZADD', WAITLIST, score(item, admission.ticket), of(item, person))
end

local function remove_from_waitlist(person, item)
  waitlist_lengths[item] = waitlist_length(item) - redis.call('ZREM', WAITLIST, of(item, person))
end

local function close(item)
  set(of(item, 'open'), '0')
  add(of(item, 'withdrawn'), number(of(item, 'free')))
  set(of(item, 'free'), 0)
  redis.call('ZREMRANGEBYSCORE', WAITLIST, score(item, 1), score(item, TICKETS_MAX))
  waitlist_lengths[item] = 0
end

local function count(code, times)
  redis.call('HINCRBY', SECONDS, second .. ':' .. code, times or 1)
end

-- The lowest lot of the next draw.
local function first_lot()
  local first = redis.call('ZRANGE', LOTS, 0, 0, 'WITHSCORES')
  return first[1] and { lot = first[1], opens = tonumber(first[2]) }
end

local function arrival_of(lot)
  local encoded = redis.call('HGET', LOT_ARRIVALS, lot)
  return encoded and cjson.decode(encoded)
end

local function save_lot(arrival)
  redis.call('ZADD', LOTS, arrival.draw_at, arrival.lot)
  redis.call('HSET', LOT_ARRIVALS, arrival.lot, cjson.encode(arrival))
end

local function delete_lot(lot)
  redis.call('ZREM', LOTS, lot)
  redis.call('HDEL', LOT_ARRIVALS, lot)
end

-- The lots that lose in an earlier wave wait only for the units of that wave, and only until the next lottery
-- opens. Their arrivals carry these limits, so that a rebuild finds them.
local function limit_waitlist(line)
  if line.waitlist_units then
    set(of(line.item, 'waitlistUnits'), line.waitlist_units)
  end
  if line.waitlist_ends then
    set(of(line.item, 'waitlistEnds'), line.waitlist_ends)
  end
end

-- Returns an item whose limited waitlist is over at this time.
local function item_with_waitlist_over(at)
  for _, item in ipairs(items()) do
    if field(of(item, 'waitlistUnits')) and number(of(item, 'waitlistEnds')) <= at then
      return item
    end
  end
end

-- The states of an admission:
--   W  waiting                  H  admitted                  S  sold
--   w  waiting, not stored yet  h  admitted, not stored yet
-- `sold` is the number of units bought with earlier tickets, `bought` the reference of the last of them.
-- `up_to` is the number of units that a person who accepts fewer has requested, and otherwise '0'.
local function pack(admission)
  return table.concat({ admission.state, admission.ticket, admission.number, admission.quantity, admission.sold,
    admission.arrived, admission.admitted, admission.reference, admission.bought, admission.up_to,
    admission.item, admission.request }, '|')
end

local function unpack_admission(packed)
  if not packed then
    return nil
  end
  local state, ticket, admission_number, quantity, sold, arrived, admitted, reference, bought, up_to, item, request =
      string.match(packed, '^(%a)|(%d+)|(%d+)|(%d+)|(%d+)|(%d+)|(%d+)|([^|]*)|([^|]*)|(%d+)|(%d+)|(.*)$')
  return { state = state, ticket = ticket, number = admission_number, quantity = quantity, sold = sold,
    arrived = arrived, admitted = admitted, reference = reference, bought = bought,
    up_to = up_to, item = tonumber(item), request = request }
end

local function admission_of(person, item)
  return unpack_admission(redis.call('HGET', PEOPLE, of(item, person)))
end

-- Returns a person's admissions to all items: the last ones, or the results of a request.
local function admissions_of(person, request)
  local names, found = {}, {}
  for i, item in ipairs(items()) do
    names[i] = person .. suffixes[item] .. (request and '|' .. request or '')
  end
  for _, packed in ipairs(redis.call('HMGET', request and RESULTS or PEOPLE, unpack(names))) do
    if packed then
      found[#found + 1] = unpack_admission(packed)
    end
  end
  return found
end

-- `unpack` returns at most 8,000 values.
local LOOKUPS_MAX = 2000

-- Returns the set of people who have no admission, and had none for the `request` of their arrival.
local function newcomers_among(arrivals)
  local newcomers = {}
  for _, arrival in ipairs(arrivals) do
    newcomers[arrival.person] = true
  end
  for _, item in ipairs(items()) do
    for offset = 0, #arrivals - 1, LOOKUPS_MAX do
      local people, requests = {}, {}
      for i = 1, math.min(LOOKUPS_MAX, #arrivals - offset) do
        people[i] = of(item, arrivals[offset + i].person)
        requests[i] = people[i] .. '|' .. arrivals[offset + i].request
      end
      local last, earlier = redis.call('HMGET', PEOPLE, unpack(people)), redis.call('HMGET', RESULTS, unpack(requests))
      for i = 1, #people do
        if last[i] or earlier[i] then
          newcomers[arrivals[offset + i].person] = nil
        end
      end
    end
  end
  return newcomers
end

-- Closing an item empties its waitlist, and leaves the admissions in PEOPLE as they are.
local function waits(admission)
  return admission and (admission.state == 'W' or admission.state == 'w') and is_open(admission.item)
end

-- Returns 'item:position' for each of these admissions that waits, separated by spaces.
local function positions(admissions)
  local found = {}
  for _, it in ipairs(admissions) do
    if waits(it) then
      found[#found + 1] = it.item .. ':' .. redis.call('ZCOUNT', WAITLIST, score(it.item, 1), score(it.item, it.ticket))
    end
  end
  return table.concat(found, ' ')
end

local function save(person, admission)
  redis.call('HSET', PEOPLE, of(admission.item, person), pack(admission))
end

-- Deletes the last admission of a person, but keeps what was bought before.
local function delete(person, admission)
  if tonumber(admission.sold) == 0 then
    redis.call('HDEL', PEOPLE, of(admission.item, person))
    return
  end
  admission.state, admission.quantity, admission.request = 'S', 0, ''
  admission.reference = admission.bought
  save(person, admission)
end

-- Clients come back from the entry queue after a whole number of seconds, and their requests need time
-- to travel. So they are called early, by up to a second and the travel time, and wait here for the rest:
-- that keeps their order.
local TRAVEL = 200000
local CALLED_AHEAD = 1000000 + TRAVEL

local function slot_of(person)
  local at, ticket = string.match(redis.call('HGET', ENTRY_QUEUE, person) or '', '^(%d+)|(.*)$')
  return at and { at = tonumber(at), ticket = ticket }
end

-- The reply to a person in the entry queue: position, ticket, seconds until the next request.
local function queued(slot, at)
  local before = math.ceil((slot.at - CALLED_AHEAD - at) * number('rate') / 1000000)
  local seconds = math.floor((slot.at - TRAVEL - at) / 1000000)
  return 'QUEUED', math.max(1, before), slot.ticket, math.max(1, seconds)
end

-- A script that appends hundreds of entries sets this, and calls `assign_entries` once.
local assigns_entries_at_end = false
local has_unassigned_entries = false

-- Assigns the new entries to the calling instance. Each stays pending until it is stored, or until another instance
-- takes it over.
local function assign_entries(writer)
  if has_unassigned_entries then
    redis.call('XREADGROUP', 'GROUP', GROUP, writer, 'STREAMS', ENTRIES, '>')
    has_unassigned_entries = false
  end
end

local function append_entry(writer, entry)
  local id = redis.call('XADD', ENTRIES, '*', unpack(entry))
  has_unassigned_entries = true
  if not assigns_entries_at_end then
    assign_entries(writer)
  end
  return { id, entry }
end

-- `state` is UNDRAWN, DRAWN or LEFT.
local function append_lot(writer, state, arrival)
  return append_entry(writer, { 'kind', 'LOT', 'epoch', field('epoch'), 'version', add('lotVersions', 1),
    'state', state, 'arrival', cjson.encode(arrival) })
end

-- Appends the changes of one decision as one entry, so that they are stored together or not at all. The `change`
-- of each admission is ADMITTED, JOINED or LEFT.
local function append(writer, person, admissions)
  local entry = { 'kind', 'CHANGED', 'epoch', field('epoch'), 'person', person }
  for i, it in ipairs(admissions) do
    entry[#entry + 1] = 'change' .. i
    entry[#entry + 1] = table.concat({ it.change, it.position or '0', it.unserved and '1' or '0', pack(it) }, '|')
  end
  return append_entry(writer, entry)
end

local function save_result(person, admission)
  if admission.request ~= '' then
    redis.call('HSET', RESULTS, of(admission.item, person) .. '|' .. admission.request, pack(admission))
  end
end

-- Gives the units of these admissions to a person, under one number.
local function admit(person, admissions)
  local admission_number = digits(add('numbers', 1))
  for _, it in ipairs(admissions) do
    it.number, it.admitted, it.state, it.change = admission_number, digits(now), 'h', 'ADMITTED'
    add(of(it.item, 'free'), -it.quantity)
    add(of(it.item, 'held'), it.quantity)
    add(of(it.item, 'unwritten'), it.quantity)
    save(person, it)
    save_result(person, it)
  end
  count('admitted')
end

-- The units that a person needs to be admitted now. One who accepts fewer takes those that are free.
local function needed(quantity, accepts_fewer, free)
  return accepts_fewer and math.max(1, math.min(quantity, free)) or quantity
end

-- Whether a person wants more units than could become free, even if all held units were released.
local function wants_too_much(item, quantity, free)
  return free > 0 and quantity > free + number(of(item, 'held'))
end

local function leave_waitlists(writer, person, admissions)
  for _, admission in ipairs(admissions) do
    remove_from_waitlist(person, admission.item)
    admission.change = 'LEFT'
  end
  local entry = append(writer, person, admissions)
  for _, admission in ipairs(admissions) do
    delete(person, admission)
  end
  return entry
end

-- Removes a person who will get no units from the waitlist.
local function dismiss(writer, person, admission)
  admission.unserved = true
  return leave_waitlists(writer, person, { admission })
end

local function free_for_waitlist(item)
  local units = tonumber(field(of(item, 'waitlistUnits')))
  return number(of(item, 'free')) - (units and math.max(0, number(of(item, 'quantity')) - units) or 0)
end

-- Serves each waitlist in order while there are enough units for the first person. People who want more units than can
-- become free leave the waitlist. Serves at most `limit` people, to keep the script short.
local function serve_waitlists(writer, limit)
  local entries = {}
  for _, item in ipairs(items()) do
    while #entries < limit and field('state') == 'OPEN' and free_for_waitlist(item) > 0 do
      local person = waitlist_head(item, 1)[1]
      if not person or (#entries == 0 and is_outdated(field('run'))) then
        break
      end
      local admission = admission_of(person, item)
      local free = free_for_waitlist(item)
      local quantity = needed(tonumber(admission.quantity), admission.up_to ~= '0', free)
      local leaves = wants_too_much(item, quantity, free)
      if quantity > free and not leaves then
        break
      end
      add('moves', 1)
      if leaves then
        entries[#entries + 1] = dismiss(writer, person, admission)
      else
        remove_from_waitlist(person, item)
        admission.quantity = quantity
        admit(person, { admission })
        entries[#entries + 1] = append(writer, person, { admission })
      end
    end
  end
  return entries
end

-- Applies the items that the pool has in PostgreSQL, from ARGV[from] on, with four arguments each. After an
-- item has shrunk, `free` is negative until Redis has ended the admissions that PostgreSQL has released or rejected.
local function sync_items(from)
  for i = from, #ARGV, 4 do
    local item, quantity, per_person, stays_open = tonumber(ARGV[i]), ARGV[i + 1], ARGV[i + 2], ARGV[i + 3] == '1'
    if not field(of(item, 'open')) then
      table.insert(items(), item)
      table.sort(items())
      set('items', cjson.encode(items()))
      set(of(item, 'perPerson'), per_person)
      set(of(item, 'open'), '1')
    end
    local more = quantity - number(of(item, 'quantity'))
    add(of(item, 'quantity'), more)
    add(of(item, 'free'), more)
    if not (stays_open and is_open(item)) then
      close(item)
    end
  end
end

-- Sets the pool's state, and returns the entries that follow from it.
local function sync_state(state, writer, limit)
  set('state', state)
  if state ~= 'CLOSED' then
    return serve_waitlists(writer, limit)
  end
  redis.call('DEL', ENTRY_QUEUE)
  return { append_entry(writer, { 'kind', 'CLOSED', 'epoch', field('epoch') }) }
end
