"""What the example claims about a run, and the numbers beside it."""

import collections
import math

import tables
from harness.verdict import Verdict


def judge(run):
    verdict = Verdict()
    early, again = in_order(run.told)
    print()
    verdict.equal("the servers came to their end", [server.wait(1) for server in run.servers], [0] * len(run.servers))
    pages = run.accepted.keys() | run.counts.keys()
    counts = {page: (run.counts.get(page, 0), run.accepted[page]) for page in pages}
    wrong = [f"{page}: {counted} of {accepted}" for page, (counted, accepted) in counts.items() if counted != accepted]
    verdict.none("each page has exactly as many clicks as were accepted", wrong)
    verdict.none("no click was read before an earlier one on its page", early)
    ended = [lease for lease in run.leases if lease["checkpoint"] == tables.END]
    verdict.equal("the split shard and the two merged ones were read to their end", len(ended), 3)
    rejected = [event for event in run.told if event["event"] == "failed" and event["worker"] == run.workers[1].name]
    verdict.claim("the worker that hung was rejected when it went on to count", rejected, "it was not")
    verdict.equal("the workers ended when they were asked to", run.codes, [0] * len(run.codes))

    total = sum(run.accepted.values())
    print(f"""
  clicks                                    {total}, in {run.records} records
  a killed worker's shard was taken after   {taken_after(run):.1f} s
  read again, and not counted again         {again} clicks""", flush=True)
    return verdict.speak(
        f"{total} clicks on {len(pages)} pages were read in order and counted once each, while two nodes and a worker were\n"
        f"killed, a worker hung, a shard was split and two were merged."
    )


def taken_after(run):
    """How long nobody read the shard of the killed worker."""
    killed, shard = run.killed
    taken = [event["at"] for event in run.told if event["event"] == "took" and event["shard"] == shard]
    return min((at - killed for at in taken if at > killed), default=math.inf)


def in_order(told):
    """Follows what the workers read, in the order of time: which clicks came before the one that their server had put on the page
    before them, and how many came again."""
    last, early, again = collections.Counter(), [], 0
    for event in sorted(told, key=lambda event: event["at"]):
        for click in event.get("clicks", []):
            place = click["server"], click["page"]
            if click["number"] > last[place] + 1:
                early.append(click)
            again += click["number"] <= last[place]
            last[place] = max(last[place], click["number"])
    return early, again
