# Ansible's module for topics compares attributes, policies, tags and subscriptions, and changes what differs.
- hosts: localhost
  gather_facts: false
  module_defaults:
    community.aws.sqs_queue: &client
      endpoint_url: "{{ endpoints[0] }}"
      region: us-east-1
      access_key: ansible-access-key
      secret_key: ansible-secret-key
    community.aws.sns_topic: *client
  vars:
    orders: "{{ run }}-orders"

  tasks:
    - name: A queue
      community.aws.sqs_queue:
        name: "{{ run }}-placed"
      register: queue

    - name: A topic with a subscribed queue
      community.aws.sns_topic: &orders
        name: "{{ orders }}"
        display_name: Orders
        policy:
          Version: "2012-10-17"
          Statement:
            - Sid: publishes
              Effect: Allow
              Principal: {AWS: "111122223333"}
              Action: ["sns:Publish"]
              Resource: "arn:aws:sns:us-east-1:000000000000:{{ orders }}"
        delivery_policy:
          http:
            defaultHealthyRetryPolicy:
              minDelayTarget: 2
              maxDelayTarget: 4
              numRetries: 9
              numMaxDelayRetries: 5
              numMinDelayRetries: 2
              numNoDelayRetries: 2
              backoffFunction: linear
            disableSubscriptionOverrides: true
            defaultThrottlePolicy:
              maxReceivesPerSecond: 10
        subscriptions:
          - protocol: sqs
            endpoint: "{{ queue.queue_arn }}"
            attributes: {RawMessageDelivery: "true"}
        tags: {team: orders, stage: test}
      register: created

    - name: The same again, at another node
      community.aws.sns_topic:
        <<: *orders
        endpoint_url: "{{ endpoints[-1] }}"
      register: again

    - name: Other values
      community.aws.sns_topic:
        name: "{{ orders }}"
        display_name: All orders
        tags: {team: billing}
      register: changed

    - name: A FIFO topic that goes by content
      community.aws.sns_topic: &fifo
        name: "{{ run }}"
        topic_type: fifo
        content_based_deduplication: enabled
      register: fifo

    - name: The same FIFO topic again
      community.aws.sns_topic: *fifo
      register: fifo_again

    - name: Only what differs is a change
      ansible.builtin.assert:
        that:
          - created.changed
          - created.sns_topic.display_name == 'Orders'
          - created.sns_topic.subscriptions[0].endpoint == queue.queue_arn
          - created.sns_topic.subscriptions_confirmed == '1'
          - not again.changed
          - changed.changed
          - changed.sns_topic.display_name == 'All orders'
          - changed.sns_topic.subscriptions == []
          - fifo.changed
          - fifo.sns_arn.endswith(':' + run + '.fifo')
          - not fifo_again.changed

    - name: The topics are deleted
      community.aws.sns_topic:
        name: "{{ item }}"
        state: absent
      loop: ["{{ orders }}", "{{ run }}.fifo"]
      register: deleted

    - name: A deleted topic is deleted
      community.aws.sns_topic:
        name: "{{ orders }}"
        state: absent
      register: deleted_again

    - name: The queue is deleted
      community.aws.sqs_queue:
        name: "{{ run }}-placed"
        state: absent

    - name: Only topics that exist are deleted
      ansible.builtin.assert:
        that:
          - deleted.results | map(attribute='changed') is all
          - not deleted_again.changed
