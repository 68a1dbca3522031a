"""Background work. `evaluation.base.core.jobs.enqueue` writes a job, this package runs it. The states of a job:

waiting ──claim──▶ claimed ──▶ done
   ▲                  │├─────▶ failed      refused, or tried too often
   └──retry later─────┘└─────▶ uncertain   interrupted while sending: it may have arrived
"""
