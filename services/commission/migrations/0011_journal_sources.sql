-- Let the journal read a budget's amounts, its events about one application, and a chain's successors.
create index budget_amounts on events(stream) where type in ('budget.opened', 'budget.changed');
create index budget_shares on events((data::json ->> 'application'))
  where type in ('budget.reserved', 'budget.freed', 'budget.grant-set');
create index successors on events((data::jsonb #>> '{predecessors,0,application}')) where type = 'ApplicationRegistered';
